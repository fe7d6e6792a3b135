export * from '@nexus/cover/grid/areas'
