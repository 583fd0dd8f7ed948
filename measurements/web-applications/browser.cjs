// Opens Chromium, lets a script use a page, and saves the traffic as recording.har.
const {execSync} = require("node:child_process");
const {chromium} = require("playwright-core");

exports.record = async (options, use) => {
  const browser = await chromium.launch({
    executablePath: execSync("command -v chromium").toString().trim(),
    args: ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking", "--disable-component-update", "--disable-sync"],
  });
  const context = await browser.newContext({locale: "en-US", recordHar: {path: "recording.har"}, ...options});
  const page = await context.newPage();
  try {
    await use(page);
  } catch (error) {
    await page.screenshot({path: "failure.png"});
    throw error;
  } finally {
    await context.close();
    await browser.close();
  }
};
