// The last script of every page. The parts of the page have drawn themselves by now.
startTheme();
startCsv();
startAddress();
