export * from '@nexus/runtime/submit'
