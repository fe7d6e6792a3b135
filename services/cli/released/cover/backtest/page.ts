export * from '@nexus/cover/backtest/documents/page'
