export * from '@nexus/cover/backtest/documents/findings'
