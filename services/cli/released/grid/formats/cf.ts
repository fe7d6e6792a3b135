export * from '@nexus/cover/grid/cf'
