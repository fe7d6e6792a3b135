export * from '@nexus/cover/grid/values'
