export * from '@nexus/cover/grid/grid'
