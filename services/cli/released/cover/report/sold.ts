export * from '@nexus/cover/legacy/sales'
