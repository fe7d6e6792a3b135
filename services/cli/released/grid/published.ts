export * from '@nexus/cover/grid/published'
