export * from '@nexus/cover/grid/open'
