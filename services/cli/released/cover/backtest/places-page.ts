export * from '@nexus/cover/backtest/documents/portfolio-page'
