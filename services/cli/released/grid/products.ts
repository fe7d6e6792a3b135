export * from '@nexus/cover/grid/products'
