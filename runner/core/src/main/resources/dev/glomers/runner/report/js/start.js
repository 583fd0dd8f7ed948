// The last script of every page. The parts of the page have drawn themselves by now.
startTheme();
startCsv(document.querySelector("main"));
startAddress();
