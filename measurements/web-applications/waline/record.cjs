// Signs up, comments, likes, replies, edits and deletes.
require("../browser.cjs").record({}, async page => {
  const press = async selector => {
    await page.locator(selector).last().click();
    await page.waitForTimeout(3000);
  };
  const submit = async (form, text) => {
    await page.locator(`${form} .wl-editor`).first().fill(text);
    await press(`${form} button.primary`);
  };
  // The page takes its client from a CDN, for which the npm package stands in.
  await page.route(url => url.hostname !== "127.0.0.1", route => {
    const file = route.request().url().match(/dist\/waline\.(js|css)$/);
    const reply = file ? {path: `node_modules/@waline/client/${file[0]}`} : {json: {name: "", icon: "", items: []}};
    return route.fulfill({...reply, headers: {"Access-Control-Allow-Origin": "*"}});
  });
  page.on("dialog", dialog => dialog.accept());
  await page.goto("http://127.0.0.1:8360/?path=/first-post");
  await page.evaluate(async () => {
    const post = (path, body) => fetch(path, {method: "POST", headers: {"Content-Type": "application/json"}, body: JSON.stringify(body)});
    const user = {email: "tester@example.test", password: "test-password"};
    await (await post("/api/user", {display_name: "tester", ...user})).json();
    localStorage.WALINE_USER = JSON.stringify((await (await post("/api/token", user)).json()).data);
  });
  await page.waitForTimeout(2000);
  await page.reload();
  await submit("", "A fine article");
  await press(".wl-like");
  await press(".wl-reply");
  await submit(".wl-reply-wrapper", "I agree");
  await page.reload();
  await press(".wl-edit");
  await submit(".wl-edit-wrapper", "I fully agree");
  await press(".wl-delete");
  await page.reload();
  await page.waitForTimeout(3000);
});
