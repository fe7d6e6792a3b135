export * from '@nexus/cover/backtest/node/history-files'
