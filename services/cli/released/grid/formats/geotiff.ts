export * from '@nexus/cover/grid/geotiff'
