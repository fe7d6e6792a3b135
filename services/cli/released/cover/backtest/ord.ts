export * from '@nexus/cover/backtest/documents/ord'
