export * from '@nexus/cover/backtest/study'
