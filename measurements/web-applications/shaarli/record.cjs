// Logs in, and adds, edits, retags and deletes a note.
require("../browser.cjs").record({baseURL: "http://127.0.0.1:8080"}, async page => {
  const submit = async (fields, button) => {
    for (const [name, value] of Object.entries(fields)) {
      await page.locator(`[name=${name}]:visible`).last().fill(value);
    }
    await Promise.all([page.waitForNavigation(), page.locator(`${button}:visible`).first().click()]);
  };
  page.on("dialog", dialog => dialog.accept());
  await page.goto("/login");
  await submit({login: "tester", password: "test-password"}, "#login-form [type=submit]");
  await page.goto("/admin/shaare?post=");
  await submit({lf_tags: "recipes", lf_title: "Pancakes", lf_description: "Flour and milk"}, "[name=save_edit]");
  await page.goto("/");
  await submit({}, "a[title=Edit]");
  await submit({lf_description: "Flour, eggs and milk"}, "[name=save_edit]");
  await page.goto("/admin/tags");
  await submit({fromtag: "recipes", totag: "cooking"}, "[name=renametag]");
  await page.goto("/");
  await submit({}, "a[title=Delete]");
});
