export * from '@nexus/cover/legacy/premium'
