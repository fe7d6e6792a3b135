export * from '@nexus/cover/backtest/run'
