export * from '@nexus/cover/backtest/history/missing-days'
