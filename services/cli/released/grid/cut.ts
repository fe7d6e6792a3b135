export * from '@nexus/cover/grid/cut'
