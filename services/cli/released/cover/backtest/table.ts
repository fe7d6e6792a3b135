export * from '@nexus/cover/backtest/documents/years-table'
