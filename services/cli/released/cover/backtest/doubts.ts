export * from '@nexus/cover/backtest/doubts'
