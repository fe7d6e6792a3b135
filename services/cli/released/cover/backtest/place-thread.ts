export * from '@nexus/cover/backtest/node/place-thread'
