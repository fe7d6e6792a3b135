export * from '@nexus/cover/backtest/node/threads'
