export * from '@nexus/cover/backtest/history/plain-days'
