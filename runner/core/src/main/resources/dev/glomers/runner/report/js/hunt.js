startCommands();
