export * from '@nexus/cover/design/describe-series'
