export * from '@nexus/cover/grid/table'
