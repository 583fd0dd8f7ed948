startTheme();
startNodes();
startTable();
startMarks();
startCharts();
startDetail();
