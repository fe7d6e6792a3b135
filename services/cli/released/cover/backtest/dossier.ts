export * from '@nexus/cover/backtest/node/dossier'
