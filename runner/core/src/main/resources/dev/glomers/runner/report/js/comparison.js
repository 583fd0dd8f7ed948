// A dot leads to the tests of its configuration, which are in a closed part of the page.
cellMarks.open = mark => {
  const address = mark.closest("a")?.getAttribute("href");
  if (!address) return;
  document.querySelector(address).closest("details").open = true;
  location.assign(address);
};
startCharts();
