export * from '@nexus/cover/backtest/certificate'
