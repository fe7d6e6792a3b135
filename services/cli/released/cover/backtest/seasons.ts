export * from '@nexus/cover/backtest/history/seasons'
