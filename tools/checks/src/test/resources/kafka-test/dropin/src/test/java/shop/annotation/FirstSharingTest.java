package shop.annotation;

class FirstSharingTest extends SharedContext {}
