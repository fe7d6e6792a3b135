export * from '@nexus/cover/backtest/report'
