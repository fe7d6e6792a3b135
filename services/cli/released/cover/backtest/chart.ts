export * from '@nexus/cover/backtest/documents/chart'
