export * from '@nexus/cover/backtest/node/table-thread'
