module.exports = {
  flowFile: 'flows.json',
  contextStorage: {
    default: { module: 'localfilesystem', config: { cache: false } },
    cached: { module: 'localfilesystem', config: { base: 'cached', flushInterval: 1 } },
  },
  runtimeState: { enabled: true },
  externalModules: { autoInstall: false, palette: { allowInstall: false }, modules: { allowInstall: false } },
  logging: { console: { level: 'warn' } },
};
