export * from '@nexus/cover/grid/quantity'
