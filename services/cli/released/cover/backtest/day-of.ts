export * from '@nexus/cover/backtest/history/day-of'
