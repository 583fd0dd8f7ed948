startTheme();
startCharts();
