export * from '@nexus/cover/backtest/history/by-model'
