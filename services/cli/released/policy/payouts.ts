export * from '@nexus/cover/legacy/payouts'
