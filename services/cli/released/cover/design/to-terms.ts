export * from '@nexus/cover/design/to-terms'
