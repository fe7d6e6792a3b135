export * from '@nexus/cover/grid/netcdf4'
