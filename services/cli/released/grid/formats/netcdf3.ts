export * from '@nexus/cover/grid/netcdf3'
