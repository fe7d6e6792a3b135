export * from '@nexus/cover/legacy/cover/quote-file'
