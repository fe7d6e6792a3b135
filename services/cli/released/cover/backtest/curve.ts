export * from '@nexus/cover/backtest/documents/payout-curve'
