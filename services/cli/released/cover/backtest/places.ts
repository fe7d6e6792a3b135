export * from '@nexus/cover/backtest/documents/places'
