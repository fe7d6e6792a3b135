export * from '@nexus/cover/legacy/quote-file'
