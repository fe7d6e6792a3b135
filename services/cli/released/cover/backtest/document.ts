export * from '@nexus/cover/backtest/documents/json'
