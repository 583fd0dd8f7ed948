startTheme();
startCharts();
startCommands();
