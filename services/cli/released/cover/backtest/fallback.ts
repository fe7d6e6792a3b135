export * from '@nexus/cover/backtest/fallback'
