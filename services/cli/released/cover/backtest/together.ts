export * from '@nexus/cover/backtest/portfolio'
