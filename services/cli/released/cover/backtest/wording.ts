export * from '@nexus/cover/backtest/documents/wording'
