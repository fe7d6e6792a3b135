export * from '@nexus/cover/backtest/history/stations'
